package view

// NameKey is the setting for the name of a topic.
const NameKey = "topic.name"
