package advice

// This file has the fixed parts of a [Script], for any POSIX shell. Somebody may paste them, so they never exit, and have no comments.

// AnyValue is the Before of a retention limit that a [Script] may change from any value, because no value keeps more than the new one.
const AnyValue = "any" //text:no

//text:no
const (
	startOfScript = `step=$* failed=0 harm='' refused=''
fail() { echo "$1" >&2; failed=1; return 1; }
`
	startOfSteps = `case ${step% ` + Force + `} in
`
	endOfScript = `*) fail "Nothing was changed. Run this script %s." ;;
esac
[ "$failed" = 0 ]
`
	// otherwise precedes the command that runs in place of the previous one.
	otherwise = "else"
)

// scriptFunctions are the checks. Each succeeds if its command is to run, and otherwise says why not.
//
//text:no
var scriptFunctions = []struct{ name, body string }{
	// has TOPIC, and KEY OLD NEW for each config: one config has yet to change, and none has a third value.
	{"has", `
  topic=$1 pending=''
  shift
  configs=$(kafka-configs.sh` + exportedServer + ` --describe --all \
    --entity-type topics --entity-name "$topic")
  while [ "$#" -gt 0 ]; do
    value=$(echo "$configs" | sed -n "s/^ *$1=\([^ ]*\).*/\1/p")
    if [ "${value:=unknown}" != "$3" ]; then
      [ "$value" = "$2" ] || [ "$2" = ` + AnyValue + ` ] ||
        fail "$topic was left alone, because its $1 is $value, and not $2." || return
      pending=1
    fi
    shift 3
  done
  [ -n "$pending" ] || { echo "Nothing to do for $topic: it already has these configs."; return 1; }
`},
	// lacks PATTERN COUNT: the topic has fewer partitions, or does not exist.
	{"lacks", `
  count=$(kafka-topics.sh` + exportedServer + ` --describe --if-exists \
    --topic "$1" | sed -n 's/.*PartitionCount: *\([0-9]*\).*/\1/p')
  [ "${count:-0}" -lt "$2" ] || { echo "Nothing to do for $1: it already has its partitions."; return 1; }
`},
	// due: the step does no harm today. The refusal is printed once.
	{"due", `
  [ -z "$harm" ] && return
  [ -n "$refused" ] || fail "Nothing was changed. $harm To run this step anyway, add ` + Force + `."
  refused=1
  return 1
`},
	// inherits KEY VALUE: that is the default on every broker. The synonyms of a topic's retention.ms would not show it, because Kafka
	// leaves log.retention.hours and log.retention.minutes out of them.
	{"inherits", `
  brokers=$(kafka-configs.sh` + exportedServer + ` --describe --all \
    --entity-type brokers) || brokers=''
  default=$(echo "$brokers" | awk -F '[ =]+' -v key="log.$1" '
    /^All configs/ { n++ }
    $3 != "null" && v[n, $2] == "" { v[n, $2] = $3 }
    END { for (; n; n--) {
      minutes = v[n, "log.retention.minutes"]
      ms = 60000 * (minutes != "" ? minutes : 60 * v[n, "log.retention.hours"])
      print (v[n, key] != "" ? v[n, key] : ms < 0 ? -1 : sprintf("%.0f", ms))
    } }' | sort -u | xargs)
  [ "$default" = "$2" ] && return
  echo "$topic gets $1=$2 as an override, because the brokers' default is now ${default:-unknown}."
  return 1
`},
}
