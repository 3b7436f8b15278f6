package formats

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// podVolume is a volume of a pod whose size the files show.
type podVolume struct {
	name  string
	size  *yaml.Node
	class *yaml.Node // the name of its storage class, or nil
	line  int        // in the pod's file
}

// mount is an entry of a container's volumeMounts.
type mount struct{ volume, path string }

// sizedVolumes returns the volume claims of a workload, and its other volumes that have a size.
func (f *file) sizedVolumes(spec, pod *yaml.Node) (all []podVolume) {
	request := []string{"spec", "resources", "requests", "storage"}
	for _, claim := range items(child(spec, "volumeClaimTemplates")) {
		if size := child(claim, request...); size != nil {
			all = append(all, podVolume{nameOf(claim), size, child(claim, "spec", "storageClassName"), size.Line})
		}
	}
	for _, v := range items(child(pod, "volumes")) {
		size := child(child(v, "ephemeral", "volumeClaimTemplate"), request...)
		claim := objectKey{"PersistentVolumeClaim", text(child(v, "persistentVolumeClaim", "claimName"))}
		class := child(v, "ephemeral", "volumeClaimTemplate", "spec", "storageClassName")
		if o, ok := f.set.objects[claim]; ok {
			size, class = o.referenced(f, request...), child(o.root, "spec", "storageClassName")
		}
		if size != nil {
			all = append(all, podVolume{text(child(v, "name")), size, class, v.Line})
		}
	}
	return all
}

// dataVolumes returns the volumes that contain a broker's log directories. n is the broker's container.
func (f *file) dataVolumes(spec, pod, n *yaml.Node, c container) (volumes []inventory.Volume) {
	sized := f.sizedVolumes(spec, pod)
	if len(sized) > maxVolumes {
		f.warn(kafkaconf.NoCapacity, n.Line, "the pod has more than %d volumes; their sizes are not applied", maxVolumes)
		return nil
	}
	var mounts []mount
	for _, m := range items(child(n, "volumeMounts")) {
		mounts = append(mounts, mount{text(child(m, "name")), text(child(m, "mountPath"))})
	}
	dirs, isSet := f.logDirs(pod, c)
	rule := ruleOf(c.image)
	defaultDir := rule.logDir
	hasPaths := !slices.ContainsFunc(mounts, func(m mount) bool { return m.path == "" })
	switch {
	case dirs != nil && hasPaths && (len(mounts) > 0 || defaultDir != ""):
		sized = f.volumesWithDirs(sized, mounts, rule.volume, dirs, "the log directory", n.Line)
	case !isSet && hasPaths && defaultDir != "" && !f.doc.PartialBroker: // otherwise a missing file may set log.dirs
		sized = f.volumesWithDirs(sized, mounts, rule.volume, []string{defaultDir}, "the image's default log directory", n.Line)
	default:
		sized = f.likelyDataVolumes(sized, mounts, defaultDir, max(1, len(dirs)), n.Line)
	}
	for _, s := range sized {
		for _, v := range f.claim(s.size, nil, s.class) {
			v.Line = int64(s.line)
			volumes = append(volumes, v)
		}
	}
	return volumes
}

// claim is [file.volume] for a claim of a storage class. If class is nil, that is the default class.
func (f *file) claim(size, id, class *yaml.Node) []inventory.Volume {
	volumes := f.volume(size, id)
	if o, ok := f.set.objects[objectKey{"StorageClass", text(class)}]; ok && volumes != nil && (class == nil || text(class) != "") {
		volumes[0].Fixed = literal(o.referenced(f, "allowVolumeExpansion")) == "false" || child(o.root, "allowVolumeExpansion") == nil
	}
	return volumes
}

// volumesWithDirs returns the volume of each log directory, each once. It returns none if a directory is on another volume.
// ofImage is the path of the image's own volume, or "". noun names such a directory.
func (f *file) volumesWithDirs(sized []podVolume, mounts []mount, ofImage string, dirs []string, noun string, line int) (found []podVolume) {
	for _, dir := range dirs {
		name := volumeAt(mounts, dir)
		i := slices.IndexFunc(sized, func(v podVolume) bool { return v.name == name })
		switch {
		case len(sized) == 0:
		case i < 0:
			f.warn(kafkaconf.NoCapacity, line, "the volume sizes are not applied; %s %s is not on a volume claim in the files", noun, safe(dir))
			return nil
		case ofImage != "" && volumeAt(append(slices.Clip(mounts), mount{path: ofImage}), dir) != name:
			f.warn(kafkaconf.NoCapacity, line, "the volume sizes are not applied; %s %s is on the image's own volume, which is lost with the pod; mount %s at %s",
				noun, safe(dir), safe(name), ofImage)
			return nil
		case !slices.Contains(found, sized[i]):
			found = append(found, sized[i])
		}
	}
	return found
}

// applicationLogs matches the directories to which Kafka's images write the broker's own log files.
var applicationLogs = regexp.MustCompile(`^(?:/var/log(?:/.*)?|/opt/(?:bitnami/)?kafka/logs)/?$`)

// likelyDataVolumes returns the volumes for a number of log directories whose mount is not shown: the volume with the
// image's default directory, or else those that remain if there is no choice.
func (f *file) likelyDataVolumes(sized []podVolume, mounts []mount, defaultDir string, dirs, line int) []podVolume {
	name := volumeAt(mounts, defaultDir)
	if i := slices.IndexFunc(sized, func(v podVolume) bool { return v.name == name }); i >= 0 && name != "" {
		return sized[i : i+1]
	}
	sized = slices.DeleteFunc(sized, func(v podVolume) bool {
		return len(mounts) > 0 && !slices.ContainsFunc(mounts, func(m mount) bool {
			return m.volume == v.name && !applicationLogs.MatchString(m.path)
		})
	})
	if len(sized) > dirs {
		f.warn(kafkaconf.NoCapacity, line, "the volume sizes are not applied; the files do not show which of the %d volumes contain log.dirs", len(sized))
		return nil
	}
	return sized
}

// volumeAt returns the name of the volume that contains a directory: the one with the longest matching mount path.
func volumeAt(mounts []mount, dir string) (volume string) {
	longest := 0
	for _, m := range mounts {
		prefix := strings.TrimSuffix(path.Clean(m.path), "/") + "/"
		if len(prefix) > longest && strings.HasPrefix(path.Clean(dir)+"/", prefix) {
			volume, longest = m.volume, len(prefix)
		}
	}
	return volume
}

// logDirs returns the log directories of a broker, or nil if the files do not show them. Only the end of a path may
// depend on a variable, as in /data/$(POD_NAME). isSet is false if the files set none.
func (f *file) logDirs(pod *yaml.Node, c container) (dirs []string, isSet bool) {
	mounted := f.mountedProperties(pod)
	single := c.valueOf("log.dir")
	if ruleOf(c.image).setsLogDirs {
		single = ""
	}
	value := cmp.Or(c.valueOf("log.dirs"), mounted["log.dirs"], single, mounted["log.dir"])
	for dir := range strings.SplitSeq(value, ",") {
		if dir = strings.TrimSpace(dir); dir == "" {
			continue
		}
		if fixed, _, variable := strings.Cut(dir, "$"); !path.IsAbs(dir) || variable && path.Dir(fixed) == "/" {
			return nil, true
		}
		dirs = append(dirs, dir)
	}
	return dirs[:min(len(dirs), maxVolumes)], value != ""
}

// mountedProperties returns the broker settings in the ConfigMaps that a pod mounts.
func (f *file) mountedProperties(pod *yaml.Node) map[string]string {
	all := map[string]string{}
	for _, v := range items(child(pod, "volumes")) {
		o := f.set.objects[objectKey{"ConfigMap", text(child(v, "configMap", "name"))}]
		for key, value := range pairs(child(o.root, "data")) {
			if isBrokerProperties(key.Value, text(value)) {
				for _, s := range kafkaconf.Properties(text(value)) {
					all[s.Key] = s.Value
				}
			}
		}
	}
	return all
}
