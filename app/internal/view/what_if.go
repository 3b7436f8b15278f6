package view

// DeletesRecords follows the headline of a what-if on a card or a picture, which have no room for the loss itself.
const DeletesRecords = "The change deletes records" //text:yes

// StillAtRisk is the warning for a change that makes the metadata of a tiered topic last long enough.
const StillAtRisk = "New remote segments are safe, but those that have already lost their metadata stay at risk"
