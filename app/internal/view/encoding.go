package view

import (
	"encoding/json"
	"strings"
)

// withLongTexts is the data of a panel with texts of many kilobytes, such as drawings. They follow the JSON as they are, because
// decoding them would delay the next key.
type withLongTexts interface{ longTexts() []*string }

// textSeparator precedes each long text. JSON never contains it.
const textSeparator = "\x00"

// EncodeData returns [Response.Data] for a pointer to the data of a panel. It takes the long texts out of that data.
func EncodeData(data any) (string, error) {
	var texts strings.Builder
	for _, text := range longTextsOf(data) {
		texts.WriteString(textSeparator)
		if !strings.Contains(*text, textSeparator) {
			texts.WriteString(*text)
			*text = ""
		}
	}
	fields, err := json.Marshal(data)
	return string(fields) + texts.String(), err
}

// DecodeData is the inverse of [EncodeData].
func DecodeData(encoded string, data any) error {
	fields, rest, _ := strings.Cut(encoded, textSeparator)
	if err := json.Unmarshal([]byte(fields), data); err != nil {
		return err
	}
	for _, text := range longTextsOf(data) {
		var attached string
		attached, rest, _ = strings.Cut(rest, textSeparator)
		*text += attached
	}
	return nil
}

func longTextsOf(data any) []*string {
	if data, ok := data.(withLongTexts); ok {
		return data.longTexts()
	}
	return nil
}

func (p *PlanAnswer) longTexts() (texts []*string) {
	for i := range p.Cases {
		texts = append(texts, &p.Cases[i].Drawing)
	}
	if p.Course != nil {
		for i := range p.Course.Charts {
			texts = append(texts, &p.Course.Charts[i].Plot)
		}
	}
	return texts
}

func (w *WrittenPlan) longTexts() []*string { return []*string{&w.File, &w.Link} }
