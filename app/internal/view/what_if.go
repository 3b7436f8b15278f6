package view

// DeletesRecords follows the headline of a what-if on a card or a picture, which have no room for the loss itself.
const DeletesRecords = "The change deletes records" //text:yes
