package explain

// ShortensRetention implements [brief.ShortensRetention].
func (DeletedEarly) ShortensRetention() {}
