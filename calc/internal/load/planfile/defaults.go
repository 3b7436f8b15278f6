package planfile

// addStoredDefaults enters the values that a file implies, and that an empty field does not mean.
func (d *decoder) addStoredDefaults() {
	out := &d.out
	if out.Grows() && !d.hasHorizon && len(out.Cluster.Only("horizon")) == 0 {
		out.Cluster = out.Cluster.With("horizon", "1y")
	}
	for _, i := range d.even {
		if row := &out.Topics[i]; !HasSharedCount(*out) && row.Settings.Get("partitions") == "" {
			row.Settings = row.Settings.With("partitions", Even)
		}
	}
}

// HasSharedCount reports whether a value for all topics decides the partition counts that the rows omit.
func HasSharedCount(d Document) bool {
	spread := d.Cluster.Get("spread")
	return len(d.Cluster.Only("partitions", "num.partitions")) > 0 || spread != "" && spread != Listed
}
