package engine

import (
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
)

func init() { handle(view.SeriesPastePanel, (*job).pasteSeries) }

const howToExportSeries = "Export the write throughput of one topic as CSV, with a column of times and a column of rates, such as MB/s. " +
	"In Grafana, select Inspect, Data and Download CSV."

func (j *job) pasteSeries() view.SeriesPaste {
	read := j.readPastedAs(true)
	all := read.loaded.Inventory().Series
	if len(all) == 0 && view.IsRange(j.Files) {
		return view.SeriesPaste{IsOther: true}
	} else if read.isInvalid || len(all) == 0 {
		return view.SeriesPaste{Errors: append(read.problems, howToExportSeries)}
	}
	entries, isWhole := core.CutWholeTopic(read.Topics[0].Settings.Get(view.SeriesKey))
	entries = strings.ReplaceAll(entries, " ", "") // a link's list of topics has no spaces, so it would repeat the series to restore them
	return view.SeriesPaste{Entries: entries, OfPartition: !isWhole, Topic: all[0].Series.Topic, Warnings: read.rows().Warnings}
}
