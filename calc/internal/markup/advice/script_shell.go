package advice

import "bytes"

// This file has the fixed part of a [Script], for any POSIX shell.

// The words that a line of a script has in place of a value.
//
//text:no
const (
	// AnyValue is the Before of a config that a [Script] may change from any value.
	AnyValue = "any"
	// sameValue is the new value of a config that is only checked.
	sameValue = "same"
	// defaultPrefix precedes a new value that the topic is to inherit.
	defaultPrefix = "default:"
)

// Force is the second argument, with which a step runs on any day. It overrides no other check.
const Force = "--force" //text:no

// scriptFormat is in the line that starts [scriptFunctions].
const scriptFormat = "partsize-script/1" //text:no

// IsScript reports whether a file is a saved [Script], also one of release 0.27.
//
//text:no
func IsScript(data []byte) bool {
	return bytes.Contains(data, []byte("# "+scriptFormat+":")) || bytes.Contains(data, []byte("step=$* failed=0 harm='' refused=''"))
}

// scriptFunctions follows the steps. main is a subshell, so that a script which is pasted does not close the terminal.
//
// is_default reads the brokers, because Kafka leaves log.retention.hours and log.retention.minutes out of a topic's synonyms.
//
//text:no
const scriptFunctions = `# ` + scriptFormat + `: the functions below are the same in every script.

# change TOPIC KEY OLD NEW [KEY OLD NEW ...] sets a topic's configs in one command,
# but only if each has its old or its new value. OLD may be "any". The NEW value
# "same" only checks a config. "default:VALUE" removes the override if VALUE is
# the default of every broker, and otherwise sets VALUE.
change() {
  topic=$1 add='' delete=''
  shift
  read_configs || return
  while [ "$#" -gt 0 ]; do
    key=$1 old=$2 wanted=$3 new=${3#default:} current=$(config "$1")
    shift 3
    if [ "$current" = "$new" ]; then # done, unless an inherited value is to become an override
      case $old in any | "$wanted") overrides "$key" && continue ;; *) continue ;; esac
    fi
    expect "$key" "$current" "$old" || return
    if [ "$wanted" = same ]; then continue; fi
    if [ "$wanted" != "$new" ] && is_default "$key" "$new"; then
      delete="$delete,$key"
    else
      case $new in *,* | '') new="[$new]" ;; esac
      add="$add,$key=$new"
    fi
  done
  if [ -z "$add$delete" ]; then
    echo "Nothing to do for $topic: it already has these configs."
  else
    apply kafka-configs --alter --entity-type topics --entity-name "$topic" \
      ${add:+--add-config "${add#,}"} ${delete:+--delete-config "${delete#,}"}
  fi
}

# add_partitions TOPIC OLD NEW [FLAG ...] raises the partition count from OLD to NEW.
add_partitions() {
  topic=$1 old=$2 new=$3
  shift 3
  read_counts || return
  if [ "$partitions" = "$new" ]; then
    echo "Nothing to do for $topic: it already has its partitions."
  else
    expect 'partition count' "$partitions" "$old" && apply kafka-topics --alter --topic "$pattern" --partitions "$new" "$@"
  fi
}

# create TOPIC FLAG ... creates a topic. One that exists must match the flags, and have no further limit.
create() {
  topic=$1 flag=''
  shift
  read_counts || return
  if [ -z "$partitions" ]; then
    apply kafka-topics --create --topic "$topic" "$@"
    return
  fi
  read_configs || return
  for value in "$@"; do
    case $flag in
    --partitions) expect 'partition count' "$partitions" "$value" ;;
    --replica-assignment) expect 'partition count' "$partitions" "$(echo "$value" | awk -F , '{ print NF }')" ;;
    --replication-factor) expect 'replication factor' "$replicas" "$value" ;;
    --config) expect "${value%%=*}" "$(config "${value%%=*}")" "${value#*=}" ;;
    esac || return
    flag=$value
  done
  for key in cleanup.policy retention.ms retention.bytes; do
    case " $* " in *" $key="*) continue ;; esac
    ! overrides "$key" || leave_alone "it exists, and overrides $key." || return
  done
  echo "Nothing to do for $topic: it already exists as planned."
}

# apply TOOL FLAG ... is the only function that changes the cluster.
apply() {
  if [ "$option" = show ]; then
    echo "${wrong_day:+Refused today. $wrong_day With --force: }$*"
  elif [ -n "$wrong_day" ] && [ "$option" != --force ]; then
    stop "Nothing was changed. $wrong_day To run this step anyway, add --force."
  else
    kafka "$@" || leave_alone "$1.sh has failed to change it."
  fi
}

# kafka TOOL FLAG ... runs one of Kafka's tools. Its name may lack .sh.
kafka() {
  tool=$(command -v "$1.sh" || command -v "$1") || { echo "$1.sh is not on the PATH." >&2; return 1; }
  shift
  "$tool" --bootstrap-server "$BOOTSTRAP_SERVER" ${COMMAND_CONFIG:+--command-config "$COMMAND_CONFIG"} "$@"
}

read_configs() {
  configs=$(kafka kafka-configs --describe --all --entity-type topics --entity-name "$topic") ||
    leave_alone "kafka-configs.sh has failed to read it. $configs"
}

# config KEY prints a value that read_configs has read. overrides KEY succeeds if it is the topic's own.
config() { echo "$configs" | sed -n "s/^ *$1=\([^ ]*\).*/\1/p" | sed 's/^delete,compact$/compact,delete/'; }
overrides() { echo "$configs" | grep -q "DYNAMIC_TOPIC_CONFIG:$1="; }

# read_counts sets partitions and replicas. Both are empty if the topic does not exist.
read_counts() {
  pattern=$(echo "$topic" | sed 's/\./\\./g')
  counts=$(kafka kafka-topics --describe --if-exists --topic "$pattern") ||
    leave_alone "kafka-topics.sh has failed to read it. $counts" || return
  partitions=$(echo "$counts" | sed -n 's/.*PartitionCount: *\([0-9]*\).*/\1/p')
  replicas=$(echo "$counts" | sed -n 's/.*ReplicationFactor: *\([0-9]*\).*/\1/p')
}

# is_default KEY VALUE succeeds if VALUE is the default of every broker.
is_default() {
  brokers=$(kafka kafka-configs --describe --all --entity-type brokers) || brokers=''
  default=$(echo "$brokers" | awk -F '[ =]+' -v key="log.$1" '
    /^All configs/ { count++ }
    $3 != "null" && config[count, $2] == "" { config[count, $2] = $3 }
    END {
      for (broker = 1; broker <= count; broker++) {
        value = config[broker, key]
        minutes = config[broker, "log.retention.minutes"]
        hours = config[broker, "log.retention.hours"]
        if (minutes == "" && hours != "") minutes = 60 * hours
        if (value == "" && key == "log.retention.ms" && minutes != "")
          value = minutes + 0 < 0 ? -1 : sprintf("%.0f", 60000 * minutes)
        print (value == "" ? "unknown" : value)
      }
    }' | sort -u | xargs)
  [ "$default" = "$2" ] && return
  echo "$topic needs $1=$2 as an override, because the brokers' default is now ${default:-unknown}."
  return 1
}

# expect NAME VALUE EXPECTED
expect() { [ "$2" = "$3" ] || [ "$3" = any ] || leave_alone "its $1 is ${2:-unknown}, and not $3."; }
leave_alone() { echo "$topic is left alone, because $1" >&2; status=1; return 1; }
stop() { echo "$1" >&2; exit 1; }

# These four set wrong_day to the reason for which a step needs --force today.
not_before() { [ "$(date +%Y%m%d)" -ge "$(echo "$1" | tr -d -)" ] || wrong_day="The first day for this step is $1. $2"; }
not_after() { [ "$(date +%Y%m%d)" -le "$(echo "$1" | tr -d -)" ] || wrong_day="The last day for this step was $1. $2"; }
no_day() { wrong_day="This step has no day. $1"; }
needs_force() { wrong_day="${wrong_day:+$wrong_day }$1"; }

main() (
  status=0 wrong_day='' option=''
  [ -n "${BOOTSTRAP_SERVER:-}" ] || stop 'First run export BOOTSTRAP_SERVER=HOST:PORT.'
  if [ "$*" = show ]; then
    option=show
    for step in $steps; do
      echo "The step $step would run:"
      wrong_day=''
      "step_$step"
    done
    exit "$status"
  fi
  if [ "$#" = 0 ] && [ "$steps" = now ]; then set -- now; fi
  for step in $steps; do
    if [ "$*" = "$step" ] || [ "$*" = "$step --force" ]; then
      option=${2:-}
      "step_$step"
      exit "$status"
    fi
  done
  stop "Nothing was changed. Run this script with one of these steps: show $steps."
)

main "$@"
`
