package advice

import (
	"encoding/json"

	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/units"
)

// LogStart is an entry of the file that kafka-delete-records.sh reads.
type LogStart struct {
	Topic     string       `json:"topic"`
	Partition int32        `json:"partition"`
	Offset    units.Offset `json:"offset"` // of the first record that stays
}

// DeleteRecords deletes the records of a topic before some offsets. Unlike a size limit, it deletes the same records whenever it runs.
// loss names them. ok is false if the rules forbid it.
func (p Printer) DeleteRecords(t Topic, starts []LogStart, loss string) (a Advice, ok bool) {
	if !p.mayDelete(t, loss) || len(starts) == 0 {
		return a, false
	}
	for _, s := range starts {
		if s.Offset < 0 { // to Kafka, -1 means all records
			return a, false
		}
	}
	const file = "expired-records.json"
	text, _ := json.Marshal(starts) // it has only strings and numbers
	// If the file cannot be written, the tool must not read an older one.
	a.Commands = []string{writePartitions(text, file) + " && " + p.Tool("kafka-delete-records.sh", "--offset-json-file", file)}
	a.Loss = Lost(loss)
	a.Notes = []string{"The output must show a low_watermark for each partition. The exit code does not tell you."}
	return a, true
}

// writePartitions returns the command that writes a JSON list of partitions to a file for one of Kafka's tools.
//
//text:no
func writePartitions(list []byte, file string) string {
	return "printf %s " + quote.Shell(`{"version":1,"partitions":`+string(list)+"}") + " > " + file
}
