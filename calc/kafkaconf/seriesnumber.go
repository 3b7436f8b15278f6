package kafkaconf

import (
	"errors"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
)

var errNotANumber = errors.New("not a number")

// provenMark returns the decimal separator that the first unambiguous number of a column has, or 0.
func provenMark(cells []string) byte {
	for _, cell := range cells {
		number, _ := figure.CutDigits(figure.TrimEstimate(cell))
		if mark, _ := figure.DecimalMark(number); mark != 0 {
			return mark
		}
	}
	return 0
}

func ambiguousNumber(number string) error {
	return fmt.Errorf("%s is ambiguous: it may have a thousands separator or a decimal separator; format the numbers without thousands separators, and not with exactly three decimals", quoted(number))
}

// number reads the number in a cell, and returns the text after it.
func (l *layout) number(cell string, line int64) (d figure.Number, unit string, err error) {
	number, rest := figure.CutDigits(figure.TrimEstimate(cell))
	mark := l.mark
	if mark == 0 {
		if mark, err = l.decideMark(number, rest, line); err != nil {
			return d, "", err
		}
	}
	d, unit, ok := figure.ParseNumber(number, rest, mark)
	if !ok {
		return d, "", errNotANumber
	}
	return d, unit, nil
}

// decideMark returns the decimal separator of a number in a column that has not proved one yet.
func (l *layout) decideMark(number, rest string, line int64) (byte, error) {
	mark, ambiguous := figure.DecimalMark(number)
	comma := strings.Contains(number, ",")
	switch {
	case mark != 0:
		l.mark = mark
		return mark, nil
	case !ambiguous:
	case l.Delimiter == ';', comma && l.Delimiter != ',':
		return 0, ambiguousNumber(number)
	case comma:
		l.noteOnce(line, noteSeparator, "the comma in %s is read as a thousands separator", quoted(number))
	case rest == "" && (l.unit.factor == 1 || l.Delimiter != ','):
		l.noteOnce(line, noteSeparator, "the dot in %s is read as a decimal point, not as a thousands separator", quoted(number))
	}
	return '.', nil
}
