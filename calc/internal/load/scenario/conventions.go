package scenario

// This file has all that follows from the form of the input: arguments, a block, a link or a plan. The reader decides it once. Later code
// asks for one of these facts, and never for the form.

// Conventions say how the settings of an input are meant. The zero value has those of a command's arguments.
type Conventions struct {
	// HasRows reports that each topic is a row with its own settings. A setting without a name replaces the values of all rows.
	HasRows bool
	// HasMainTopic reports that a setting without a name loses to the first topic's own, so a fix for that topic must name it.
	HasMainTopic bool
	// StatesToday reports that the input itself says which of its values are today's, so no question has to derive a baseline.
	StatesToday bool
	// KeepsSolvedValue reports that the input may have a value for what is solved for, which the solution then replaces.
	KeepsSolvedValue bool
	// NamesService reports that the input has its own setting for the service, which its files do not override.
	NamesService bool
	// HasForm reports that the user edits the input in a form, which has a field for the horizon, and shows storage in the units on sale.
	HasForm bool
	// SelectionNeedsNoName reports that an answer about one topic writes its fixes without the topic's name.
	SelectionNeedsNoName bool
	AsEntered

	// hasFurtherValues reports that the settings and the files are not the whole input. It may also have steps, for example.
	hasFurtherValues bool
	// sizesEachDir reports that the user has entered the size of one log directory, and that the setting disk is their total.
	sizesEachDir bool
	// loadIsOfEach reports that a throughput or a factor without a name is that of each topic: no total, and not only the selected one's.
	loadIsOfEach bool
	// keepsCounts reports that a question about one topic assumes partition counts even without a disk, and keeps them in a comparison.
	keepsCounts bool
	// backlogContinues is [cluster.Options.BacklogContinues].
	backlogContinues bool
	// checksFirstTopic reports that a service check and a metadata check cover the first topic, whatever its name and its files.
	checksFirstTopic bool
	// servesSeveralViews reports that a question ignores what only another view can use, such as the settings of an internal topic.
	servesSeveralViews bool
	// keepsMeaning reports that the input was stored, and must open even if the same settings are now refused where they are typed.
	keepsMeaning bool
	// ignoresToday reports that the answer is the same on every day.
	ignoresToday bool
}

// AsEntered are the conventions of the fields of one topic's form. They end with [Scenario.With], because a change is typed like arguments.
type AsEntered struct {
	// SelectsItself reports that the input has selected its main topic, and names that topic in all its settings. Nobody has then asked
	// to leave the other topics out, and the settings are that topic's whole config, with the values that were pasted from the cluster.
	SelectsItself bool
	// MayBeExample reports that the values may be those of an example or of a plan. They then show no running cluster, so an export
	// neither undoes a change to them, nor moves replicas.
	MayBeExample bool
	// HasOneMeaning reports that each field says how its value is meant. For example, no doubt asks whether disk is the size of each
	// log directory, or whether the throughput is before compression.
	HasOneMeaning bool
	// HasOwnViews reports that the disks, the export and the problems of the input each have a view, which no other answer repeats.
	HasOwnViews bool
	// OutageSparesDisks reports that remote.outage.tolerated decides only the retention of __remote_log_metadata. Stored links rely on that.
	OutageSparesDisks bool
}

// ofBlock returns the conventions with those of a block in a Markdown file.
func (c Conventions) ofBlock() Conventions {
	c.keepsMeaning, c.ignoresToday = true, true
	return c
}

// ofLink returns the conventions with those of a link.
func (c Conventions) ofLink() Conventions {
	c.HasMainTopic = true
	c.AsEntered = AsEntered{SelectsItself: true, MayBeExample: true, HasOneMeaning: true, HasOwnViews: true, OutageSparesDisks: true}
	return c.ofPage()
}

// ofPlan returns the conventions with those of a plan.
func (c Conventions) ofPlan() Conventions {
	c.HasRows, c.HasMainTopic, c.StatesToday, c.KeepsSolvedValue, c.NamesService, c.HasForm = true, false, true, true, true, true
	c.sizesEachDir = true
	return c.ofPage()
}

// ofPage adds what links and plans have in common.
func (c Conventions) ofPage() Conventions {
	c.hasFurtherValues, c.loadIsOfEach, c.keepsCounts, c.keepsMeaning = true, true, true, true
	return c
}

// withStatedTopics adds those of a link, or of a plan without files. Such input has [statedTopics].
func (c Conventions) withStatedTopics() Conventions {
	c.SelectionNeedsNoName, c.backlogContinues, c.checksFirstTopic, c.servesSeveralViews = true, true, true, true
	return c
}

// withoutStatedTopics returns the conventions once files have taken their place. A link is then no more than its settings.
func (c Conventions) withoutStatedTopics() Conventions {
	if c.HasMainTopic {
		return Conventions{}
	}
	c.SelectionNeedsNoName, c.backlogContinues, c.checksFirstTopic, c.servesSeveralViews = false, false, false, false
	return c
}
