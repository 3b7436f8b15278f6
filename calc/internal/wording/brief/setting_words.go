package brief

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file has settings in the words of somebody who does not know their keys.

// plainLabels are those of the keys of a cluster that are no words by themselves.
//
//text:yes
var plainLabels = map[string]string{
	"disk.used": "disk usage", goal.Growth: "disk growth", goal.MaxUsage: "usage limit", goal.Price: "disk price", goal.BrokerPrice: "broker price",
	"log.dirs": "log directories", "cluster.produce": "total throughput",
}

// plainSettings are common settings whose label and value make no phrase.
//
//text:yes
var plainSettings = map[string]string{
	"today=steady-state": "no topic that is still filling up", "racks=1": "no racks", "disk.sparse.files=true": "index files that use only the space they fill",
	"survive=none": "no room for a lost broker's data", "survive=broker": "room for a lost broker's data", "survive=rack": "room for a lost rack's data",
	"placement=balanced": "balanced replicas",
}

// pairInWords returns a setting with its value, which may be "" or a placeholder.
func pairInWords(e conf.Edit) string {
	if plain, ok := plainSettings[e.String()]; ok {
		return plain
	}
	if isPlaceholder := e.Value == strings.ToUpper(e.Value) && !strings.ContainsAny(e.Value, "0123456789"); isPlaceholder {
		return SettingInWords(e.Topic, e.Key)
	}
	switch words := strings.Replace(ValueInWords(e.Key, e.Value), "%", " %", 1); {
	case e.Is("racks"):
		return fmt.Sprintf("%s racks", words)
	case e.Is("plan"):
		return fmt.Sprintf("the %s plan", words)
	default:
		return SettingInWords(e.Topic, e.Key) + " " + words
	}
}

// settingInText matches a word that may be a key, with its topic and its value. It must not be part of a path or of a longer name.
var settingInText = regexp.MustCompile(`(^|\. |[\s(])((?:[\w.-]+:)?[a-z]+(?:\.[a-z]+)*)(=[^\s,;)]*[^\s,;).])?([\w/-]|\.\w)?`) //text:no

// withoutKeys replaces the keys in some text with their labels. Text with a command stays as it is.
func withoutKeys(words string) string {
	if strings.Contains(words, " --") || strings.Contains(words, "partsize ") {
		return words
	}
	return settingInText.ReplaceAllStringFunc(words, func(match string) string {
		groups := settingInText.FindStringSubmatch(match)
		before, e := groups[1], conf.ReadEdit(groups[2], strings.TrimPrefix(groups[3], "="))
		if isKey := e.Value != "" || strings.Contains(e.Key, ".") && SettingInWords("", e.Key) != e.Key; !isKey || groups[4] != "" {
			return match
		}
		if startsSentence := before == ". " || before == "" && strings.HasSuffix(words, "."); startsSentence {
			return before + textfmt.Capital(pairInWords(e))
		}
		return before + pairInWords(e)
	})
}

// SettingInWords returns the label of a key, with its topic if there is one, in the middle of a sentence. A key without a label stays as it is.
func SettingInWords(topic, key string) string {
	label := format.UsualNames(key)
	if row, synonym, isSetting := core.SettingOf(key); isSetting && synonym == nil && label == key && !strings.HasPrefix(row.Label, "Kafka") {
		label = strings.ToLower(row.Label[:1]) + row.Label[1:]
	} else if option, isOption := provider.OptionOf(key); isOption && !isSetting && label == key && key != names.Throughput {
		label = strings.ToLower(option.Label[:1]) + option.Label[1:]
	} else if plain, ok := plainLabels[key]; ok {
		label = plain
	}
	if topic != "" {
		return fmt.Sprintf("%s of %s", label, topic)
	}
	return label
}

// numberWithUnit matches a value such as 4TB, 53h or 5MB/s.
var numberWithUnit = regexp.MustCompile(`^([\d.]+)((?:[kKMGTP]i?)?B(?:/\w+)?|y|w|d|h|min|s)$`)

// ValueInWords returns the value of a setting as a sentence has it, such as "4 TB" or "45 days".
func ValueInWords(key, value string) string {
	size, err := units.ParseBytes(value)
	switch {
	case value == "":
		return "not set"
	case value == "-1" && strings.HasSuffix(key, "retention.ms"):
		return "forever" //text:yes
	case value == "-1" && strings.HasSuffix(key, "retention.bytes"):
		return "unlimited" //text:yes
	case err == nil && size > 0 && strings.HasSuffix(key, ".bytes") && !numberWithUnit.MatchString(value):
		value = size.ShortText()
	case err == nil && size > 0 && strings.HasSuffix(key, ".ms") && !numberWithUnit.MatchString(value):
		value = units.Millis(size).Text()
	}
	return format.SpellOut(numberWithUnit.ReplaceAllString(value, "$1 $2"))
}
