#!/bin/sh
# collect.sh prints facts about the disks of one Kafka broker, for "partsize scan" and the Partsize page.
# It writes no file, and prints no record and no password. Start reading at main, at the end.
#
#   ssh kafka-1 sudo sh < collect.sh > kafka-1.txt
#   ssh kafka-1 sudo -u kafka sh < collect.sh > kafka-1.txt
#   kubectl exec -i kafka-0 -- sh < collect.sh > kafka-0.txt
#   docker exec -i kafka sh < collect.sh > kafka.txt
#
# It uses neither here-documents nor sort, because both can create temporary files, and the disk may be full.

usage='sh -s -- [PROPERTIES_FILE] [--bootstrap-server HOST:PORT] [--command-config FILE] < collect.sh'
usual_files='/tmp/strimzi.properties /etc/kafka/kafka.properties /etc/kafka/server.properties
	/opt/bitnami/kafka/config/server.properties /opt/kafka/config/server.properties'
usual_tool_folders='/opt/kafka/bin /opt/bitnami/kafka/bin /opt/confluent/bin /usr/local/kafka/bin'
usual_log_folders='/var/log/kafka /opt/kafka/logs /opt/bitnami/kafka/logs'
# Without du or find, only their own steps fail.
needed_programs='awk date df env grep head id ls readlink sed stat timeout tr uname'
# No other setting is kept. All but the listeners are printed.
kept_settings='^(log[.](dir|retention|roll|segment|clean)[a-z.]*|metadata[.]log[.]dir|(node|broker)[.]id|broker[.]rack|listeners)$'
in_container='runs in a container; use docker exec or kubectl exec'

# ---- Output and failures

# Unlike echo, say leaves backslashes alone.
say() { printf '%s\n' "$1"; }

# failed WHAT REASON reports to the output, which is descriptor 3 even inside a pipe, and to the terminal.
failed() {
	say "# failed: $1: $2" >&3
	say "# failed: $1: $2" >&2
}

give_up() {
	failed 'properties file' "$1"
	exit 1
}

# Without one of these programs, the output would look complete and be wrong.
require_programs() {
	for program in $needed_programs; do
		command -v "$program" >/dev/null && continue
		say '# partsize-collect/1'
		failed "$program" 'not installed; install it, or use partsize scan --bootstrap-server'
		exit 1
	done
}

# try WHAT COMMAND... runs a command for up to two minutes, and reports its failure.
try() {
	what=$1
	shift
	# The command's errors go into the variable, and its output passes by on descriptor 4.
	{ errors=$(timeout 120 "$@" 2>&1 >&4 3>&- 4>&-); } 4>&1
	case $? in
	0) return 0 ;;
	124 | 143) failed "$what" 'timed out' ;;
	127) failed "$what" 'a program is missing' ;;
	*)
		only_vanished_files "$errors" && return 0
		failed "$what" "$(kind_of_error "$errors")"
		;;
	esac
	return 1
}

# Segments and processes disappear while they are listed. That is no failure.
only_vanished_files() {
	! say "$1" | grep -qvE '^(ls|du|find|stat): .*No such (file|process)'
}

# The text of an error is never printed, because Kafka can quote a password in it.
kind_of_error() {
	java_class='(java|javax|org|kafka)[.][a-z0-9.]*[A-Z][A-Za-z]*(Exception|Error)'
	kind=$(say "$1" | grep -oE "Permission denied|Input/output error|No such file|$java_class" | head -n 1)
	kind=${kind##*.}
	say "${kind:-error}"
}

# real_path PATH FOLDER prints the absolute path without links. A relative path starts at the folder.
real_path() {
	case $1 in
	/*) readlink -f "$1" || say "$1" ;;
	*) readlink -f "$2/$1" || say "$2/$1" ;;
	esac
}

# ---- The broker and its settings

read_arguments() {
	file='' server='' client_file=''
	while [ $# -gt 0 ]; do
		if [ "$1" = --bootstrap-server ] && [ -n "$2" ]; then
			server=$2
			shift
		elif [ "$1" = --command-config ] && [ -n "$2" ]; then
			client_file=$(real_path "$2" "$PWD")
			shift
		elif [ "$1" = "${1#-}" ] && [ -z "$file" ]; then
			file=$(real_path "$1" "$PWD")
		else
			say "usage: $usage" >&2
			exit 2
		fi
		shift
	done
}

# kafka_arguments PROCESS prints what follows the class kafka.Kafka: the properties file, then any --override.
kafka_arguments() {
	tr '\0' '\n' 2>/dev/null <"$1/cmdline" | sed '1,/^kafka[.]Kafka$/d'
}

# kafka_processes prints the folder in /proc of each running Kafka.
kafka_processes() {
	grep -slx java /proc/[0-9]*/comm | while read -r name; do
		[ -z "$(kafka_arguments "${name%/comm}")" ] || say "${name%/comm}"
	done
}

file_of() { real_path "$(kafka_arguments "$1" | head -n 1)" "$1/cwd"; }
inode_of() { stat -Lc %d:%i "$1" 2>/dev/null; }
root_volume_of() { awk '$5 == "/" { root = $3 $4 } END { print root }' "$1/mountinfo" 2>/dev/null; }

# shares PROCESS PATH succeeds if the path means the same file to that process as to this script. In a container, it does not.
shares() {
	if [ -d "$1/root/" ]; then
		[ "$(inode_of "$1/root$2")" = "$(inode_of "$2")" ]
	else # The process is another user's, so only its mounts are visible.
		[ "$(root_volume_of "$1")" = "$(root_volume_of /proc/self)" ]
	fi
}

# running_file prints the properties file of the first broker that runs outside a container.
running_file() {
	for process in $processes; do
		its_file=$(file_of "$process")
		# A KRaft controller can run beside the broker.
		grep -sqE '^ *process[.]roles *[=:] *controller[[:space:]]*$' "$its_file" && continue
		shares "$process" "$its_file" && say "$its_file" && return
	done
}

# usual_file prints the first usual file of this host. Beside a container, that would describe the wrong broker.
usual_file() {
	for process in $processes; do
		shares "$process" "$(file_of "$process")" || give_up "the broker $in_container"
	done
	for candidate in $usual_files; do
		[ -f "$candidate" ] && real_path "$candidate" && break
	done
	return 0
}

# find_broker sets file, and sets broker to the process that runs with this file, if there is one.
find_broker() {
	broker=''
	processes=$(kafka_processes)
	[ -n "$file" ] || file=$(running_file)
	[ -n "$file" ] || file=$(usual_file) || exit 1
	for process in $processes; do
		its_file=$(file_of "$process")
		if [ "$its_file" = "$file" ]; then
			shares "$process" "$file" || give_up "the broker $in_container"
			broker=$process
		elif shares "$process" "$its_file"; then
			failed 'another Kafka process' "to collect it, pass $its_file"
		else
			failed 'another Kafka process' "it $in_container"
		fi
	done
	[ -f "$file" ] || give_up "not found; use sudo, or name it: $usage"
}

# parse_properties reads Java properties, and prints the kept ones as key=value. The last value of a key counts.
parse_properties() {
	# A carriage return also ends a line. Otherwise, a password could become part of the value before it.
	awk '{ sub(/\r$/, ""); print }' | tr '\r' '\n' | awk -v kept="$kept_settings" '
		{ sub(/^[ \t]+/, "") }
		line == "" && /^[#!]/ { next }
		{ line = line $0 }
		# After an odd number of backslashes, the line continues.
		match($0, /\\+$/) && RLENGTH % 2 == 1 { sub(/\\$/, "", line); next }
		{
			key = line;   sub(/[ \t=:].*/, "", key)
			value = line; sub(/^[^ \t=:]*[ \t]*[=:]?[ \t]*/, "", value)
			line = ""
		}
		key ~ kept {
			gsub(/\\/, "", value)             # "a\:b" means "a:b"
			gsub(/[ \t]*,[ \t]*/, ",", value) # "a, b" means "a,b"
			sub(/[ \t]+$/, "", value)
			if (!(key in values)) keys[++count] = key
			values[key] = value
		}
		END { for (i = 1; i <= count; i++) print keys[i] "=" values[keys[i]] }'
}

# setting KEY prints the items of a setting, one per line. It fails if there are none.
setting() { say "$settings" | sed -n "s/^$1=//p" | tr , '\n' | grep .; }

# read_settings sets settings, log_dirs as they are configured, and kafka_dirs: their real paths and the metadata log's.
read_settings() {
	text=$(try 'properties file' head -c 1000000 "$file") || exit 1
	overrides=''
	if [ -n "$broker" ]; then
		overrides=$(kafka_arguments "$broker" | sed '1d; s/^--override=//')
		start_folder=$broker/cwd
	fi
	settings=$(printf '%s\n\n%s\n' "$text" "$overrides" | parse_properties)
	log_dirs=$(setting log.dirs || setting log.dir || say /tmp/kafka-logs)
	kafka_dirs=$({ say "$log_dirs"; setting metadata.log.dir; } | while read -r dir; do real_path "$dir" "$start_folder"; done)
}

# A container can share its properties file with the host, and still have other log directories.
require_shared_dirs() {
	[ -z "$broker" ] || say "$kafka_dirs" | while read -r dir; do
		shares "$broker" "$dir" || give_up "the broker $in_container"
	done || exit 1
}

# ---- The disks

# each_volume_once reads the output of df, and keeps the first heading and the first row of each volume.
each_volume_once() {
	awk '
		{ mount = $0; sub(/^[^%]*% +/, "", mount) }
		/^Filesystem/ { mount = "heading" }
		NF > 0 && !(mount in seen) { seen[mount]; print }'
}

mount_points() { sed -n 's|^[^%]*% *\(/.*\)|\1|p'; }

# data_volumes prints the heading of df, and one row for each volume with a log directory or the metadata log.
data_volumes() {
	say "$kafka_dirs" | while read -r dir; do try "df $dir" df -Pk "$dir"; done | each_volume_once
}

# own_log_folders prints where Kafka writes server.log: the folder that the broker was started with, or else the usual ones.
own_log_folders() {
	folder=''
	[ -z "$broker" ] || folder=$(tr '\0' '\n' 2>/dev/null <"$broker/cmdline" | sed -n 's/^-Dkafka[.]logs[.]dir=//p' | sed '$!d')
	if [ -n "$folder" ]; then
		real_path "$folder" "$start_folder"
	else
		for folder in "${file%/config/*}/logs" $usual_log_folders; do say "$folder"; done
	fi
}

# is_read_only MOUNT_POINT succeeds if the last volume that was mounted there is read-only.
is_read_only() {
	mount=$1 awk '
		{ gsub(/\\040/, " ", $2) }
		$2 == ENVIRON["mount"] { options = $4 }
		END { exit options !~ /^ro(,|$)/ }' /proc/self/mounts
}

# full_side_volumes prints the rows of df for the root volume and that of Kafka's own logs, from 95 %.
# A read-only volume is left out, because the root of an immutable system is always full.
full_side_volumes() {
	# A log directory that has no row of its own would seem to be on the root volume.
	say "$kafka_dirs" | while read -r dir; do timeout 120 df -Pk "$dir" >/dev/null 2>&1 || exit 1; done || return 0
	{ say /; own_log_folders; } | while read -r folder; do
		row=$(timeout 120 df -Pk "$folder" 2>/dev/null | grep -E ' (9[5-9]|1[0-9][0-9])% +/') || continue
		is_read_only "$(say "$row" | mount_points)" || say "$row"
	done
}

# Without free inodes, Kafka cannot create a segment, however much space is free.
print_exhausted_inodes() {
	say "$mounts" | grep . | while read -r mount; do timeout 120 df -Pi "$mount" 2>/dev/null; done |
		sed -nE 's/^[^%]* (99|100)% +(\/.*)/# inodes: \1% used on \2/p'
}

# beside_log_dirs reads the rows of "du -a", and keeps the entries of at least 1 MiB that branch off the path to a log directory.
# For the log directory /srv/kafka/data, these can be /srv/backup and /srv/kafka/logs, but not /srv/kafka or /srv/backup/old.
# Every folder with a meta.properties counts as a log directory, so another broker's data is never listed as something else.
beside_log_dirs() {
	kafka_dirs=$kafka_dirs awk -F '\t' '
		function parent(path) { sub("/[^/]*$", "", path); return path }
		function add_log_dir(path) {
			log_dirs[path]
			for (; path ~ "^/"; path = parent(path)) on_the_path[path]
		}
		BEGIN {
			on_the_path["/"]; on_the_path[""] # The parent of /srv is "".
			count = split(ENVIRON["kafka_dirs"], own, "\n")
			for (i = 1; i <= count; i++) add_log_dir(own[i])
		}
		$2 ~ "/meta[.]properties$" { add_log_dir(parent($2)) }
		$1 + 0 >= 1024 && NF == 2 { kibibytes[$2] = $1 }
		END {
			for (path in kibibytes) {
				if (path in on_the_path || parent(path) in log_dirs) continue
				if (parent(path) in on_the_path) print kibibytes[path] "\t" path
			}
		}'
}

# ten_largest keeps the ten rows that start with the largest numbers, in ascending order.
ten_largest() {
	awk '
		{ # Insert the row into top, which is in descending order.
			for (i = count + 1; i > 1 && top[i - 1] + 0 < $1 + 0; i--) top[i] = top[i - 1]
			top[i] = $0
			if (count < 10) count++
		}
		END { for (i = count; i >= 1; i--) print top[i] }'
}

print_other_entries() {
	rows=$(try "du $1" du -xak "$1" | beside_log_dirs | ten_largest)
	[ -z "$rows" ] || printf '# du -xak %s\n%s\n\n' "$1" "$rows"
}

# print_log_dir prints the IDs of a log directory, and the names, sizes and dates of its files.
# An incomplete listing is left out, because its missing replicas would look like other data.
print_log_dir() {
	real=$(real_path "$1" "$start_folder")
	try "ls $1" grep -E '^(node|broker)[.]id=' "$real/meta.properties" || return
	grep -E '^cluster[.]id=' "$real/meta.properties"
	[ "$real" = "${1%/}" ] || say "# link: $1 -> $real"
	listing=$(try "ls $1" ls -lR --full-time "$real/") || return
	printf '%s\n\n' "$listing" | grep -vE '[.](index|timeindex|snapshot)$'
}

# A deleted file uses space while a process has it open. Each such file of 10 MB or more on the broker's volumes is printed once.
print_open_files() {
	devices=$(say "$mounts" | while read -r mount; do stat -c %d "$mount" 2>/dev/null; done)
	try 'open files' find -L /proc/[0-9]*/fd -maxdepth 1 -type f -links 0 -size +9999k -exec stat -Lc '%d %i %s %b %n' {} + |
		awk '!(($1, $2) in seen) { seen[$1, $2]; print }' |
		while read -r device _ bytes blocks descriptor; do
			say "$devices" | grep -qx "$device" || continue
			[ "$bytes" -le $((blocks * 512)) ] || bytes=$((blocks * 512)) # A sparse file uses less than its size.
			path=$(readlink "$descriptor" | tr -d '\n' | grep .) || continue
			name=$(tr -cd 'A-Za-z0-9._-' 2>/dev/null <"${descriptor%/fd/*}/comm")
			say "# open: $bytes bytes, $descriptor${name:+ ($name)}, $path"
		done
}

# ---- Kafka's tools

# own_listener prints the port of a listener for clients, if possible a plain one, with a name of this host.
# Strimzi's listener for replication accepts only the certificates of brokers.
own_listener() {
	listener=$({ setting listeners | grep ^PLAIN || setting listeners | grep -vE '^(CONTROL|REPLICATION)' || say ://:9092; } | head -n 1)
	case ${listener#*://} in
	:* | 0.0.0.0:* | 127.0.0.1:* | localhost:* | '[::]':* | '[::1]':*) say "localhost:${listener##*:}" ;;
	*) say "$(uname -n):${listener##*:}" ;;
	esac
}

# Only the PATH and the usual folders are searched. Any user can start a process that looks like Kafka, so its paths are not.
find_tool() {
	command -v "$1.sh" || command -v "$1" && return
	for folder in $usual_tool_folders; do
		for program in "$folder/$1.sh" "$folder/$1"; do
			[ -x "$program" ] && say "$program" && return
		done
	done
	return 1
}

# owner_of TOOL prints the first user other than root who owns the tool, a file that it loads, or a folder above it.
owner_of() {
	real=$(readlink -f "$1")
	home=${real%/*/*}
	set -- "$real" "${1%/*}" "${real%/*}"/kafka-run-class* "$home"/libs "$home"/libs/* "$home"/config "$home"/config/tools-*
	while [ -n "$real" ]; do
		real=${real%/*}
		set -- "$@" "$real/"
	done
	stat -Lc %u "$@" 2>/dev/null | grep -vx 0 | head -n 1
}

# describe STEP ARGUMENT... prints the output of one of Kafka's tools with --describe. The first word of the step names the tool.
describe() {
	name=$1
	shift
	tool=$(find_tool "${name%% *}") || { failed "$name" 'not on the PATH'; return 1; }
	set -- "$tool" --describe --bootstrap-server "$server" "$@"
	[ -z "$client_file" ] || set -- "$@" --command-config "$client_file"

	# In this environment, the JVM opens no JMX port, creates neither logs/ nor a file in /tmp, and uses little memory.
	set -- env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" LOG_DIR=/proc KAFKA_JMX_OPTS=-XX:-UsePerfData KAFKA_HEAP_OPTS=-Xmx256m \
		KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' "$@"

	# Root must not run a program that another user can change, so the tool runs as that user.
	owner=$(owner_of "$tool")
	if [ "$(id -u)" = 0 ] && [ -n "$owner" ]; then
		group=$(id -g "$owner" 2>/dev/null || say 65534)
		if ! setpriv --reuid "$owner" --regid "$group" --clear-groups true 2>/dev/null; then
			failed "$name" "not run as root; run the script as its owner, the user with the ID $owner"
			return 1
		fi
		set -- setpriv --reuid "$owner" --regid "$group" --clear-groups "$@"
	fi
	output=$(try "$name" "$@") && printf '\n%s\n' "$output"
}

# racks_and_cordons reads the configs of the brokers. It keeps only these two values, because any other can hold a secret.
racks_and_cordons() {
	awk '
		/^All configs for broker [0-9]+ are:$/ { broker = $5 }
		broker != "" && /^  (broker[.]rack|cordoned[.]log[.]dirs)=.* sensitive=false/ {
			sub(/ sensitive=false.*/, "")
			print "# broker " broker ": " substr($0, 3)
		}'
}

print_tools() {
	[ -n "$server" ] || [ -z "$broker" ] || server=$(own_listener)
	if [ -z "$server" ]; then
		failed kafka-topics 'no running broker found'
	elif describe kafka-topics; then
		describe kafka-configs --all --entity-type topics
		describe kafka-log-dirs
		describe 'kafka-configs for brokers' --all --entity-type brokers | racks_and_cordons
		return
	fi
	failed 'kafka-configs, kafka-log-dirs' "skipped; to connect, run $usage"
}

# ---- The steps

main() {
	export LC_ALL=C
	unset BLOCK_SIZE BLOCKSIZE LS_BLOCK_SIZE QUOTING_STYLE # They change the output of ls.
	require_programs
	read_arguments "$@"
	start_folder=$PWD
	cd / || exit 1 # After sudo -u, the current folder is often unreadable.

	say '# partsize-collect/1'
	say "== $(uname -n)"
	say "# $(date -u '+%Y-%m-%d %H:%M:%S') UTC"
	find_broker
	read_settings
	require_shared_dirs
	[ -n "$broker" ] || say '# no Kafka process was found with the properties file'

	df_rows=$(data_volumes)
	mounts=$(say "$df_rows" | mount_points)
	{ say "$df_rows"; full_side_volumes; } | each_volume_once
	print_exhausted_inodes
	say "$mounts" | grep . | while read -r mount; do print_other_entries "$mount"; done
	say "$log_dirs" | while read -r dir; do print_log_dir "$dir"; done
	print_open_files

	say "# From $file"
	say "$settings" | grep -v '^listeners='
	print_tools
	say '# partsize-collect end'
}

# The script arrives on standard input, so no command may read from there. If it arrives incomplete, nothing runs.
main "$@" </dev/null 3>&1
