package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file says which disks a cluster can order, and writes the settings of that order.

// DiskSetting returns the value of the setting disk that gives each broker at least some space. Beside the setting volumes, that is the
// size of each volume. total is what a broker then has, which is an increase that the service accepts.
func (o Offer) DiskSetting(perBroker units.Bytes, u format.Units) (value string, total units.Bytes) {
	volumes := o.Volumes()
	perBroker = o.WithLeastIncrease(perBroker)
	value = o.SizeOnSale(units.Bytes(intmath.MulDivUp(int64(perBroker), 1, volumes)), u.SettingUp)
	if _, share := o.storageFor(value); share != "" {
		value = share
	}
	each, _ := units.ParseBytes(value) // 0 if it is too large to be a setting
	return value, units.Bytes(intmath.Mul(int64(each), volumes))
}

// SizeOnSale writes a disk of at least some size, in whole GiB or as the share of a total for a service that sells those. write formats a size,
// and may round it up.
func (o Offer) SizeOnSale(disk units.Bytes, write func(units.Bytes) string) string {
	value, limits := write(disk), o.limits()
	rounded, err := units.ParseBytes(value)
	if err != nil { // it is too large to be a setting
		return value
	}
	size, isSold := limits.Purchasable(disk)
	if limits.DiskStep == 0 || !isSold {
		return cmp.Or(o.ShareOnSale(disk), value)
	}
	if same, _ := limits.Purchasable(rounded); same == rounded {
		return value
	}
	return provider.SizeText(size)
}

// SellsDisk reports whether the service can give each broker some space. Some sell no disk that large, and some cannot enlarge those of a
// running cluster.
func (o Offer) SellsDisk(perBroker units.Bytes) bool {
	if o.Service == nil {
		return true
	}
	_, resizes := o.saleOf("disk")
	largest := o.limits().MaxDisk
	return (o.isNew || resizes) && (largest == 0 || perBroker <= largest)
}

// WithLeastIncrease raises a disk that is only slightly above that of a running cluster.
func (o Offer) WithLeastIncrease(disk units.Bytes) units.Bytes {
	sale, _ := o.saleOf("disk")
	if sale.Least == 0 {
		return disk
	}
	if !o.declaresDisks && o.isNew {
		return disk
	}
	return units.Bytes(sale.Next(int64(o.disksToday().Disk()), int64(disk)))
}

// DiskToday returns the disk that each broker of a running cluster has at its service. It is 0 for any other input.
func (o Offer) DiskToday() units.Bytes {
	if o.Service == nil || o.isNew || !o.HasBrokerDisks() {
		return 0
	}
	return o.disksToday().Disk()
}

// DiskSettings returns all that a user must type to give each broker at least some space. write formats a size, and may round it up.
func (o Offer) DiskSettings(perBroker units.Bytes, write func(units.Bytes) string) conf.Edits {
	each := units.Bytes(intmath.MulDivUp(int64(o.WithLeastIncrease(perBroker)), 1, o.Volumes()))
	return o.AsOrdered(append(conf.Edits{conf.Disk.ToText(o.SizeOnSale(each, write))}, o.PathsWithoutSizes()...))
}

// Volumes returns the value of the setting volumes, by which the setting disk is multiplied, or 1.
func (o Offer) Volumes() int64 {
	n, _ := units.ParseCount(o.volumes) // the merge reports an invalid count
	return max(n, 1)
}

// PathsWithoutSizes returns the setting that must accompany a new value of disk, because sizes in log.dirs would win over it. It is
// nil if there are none.
func (o Offer) PathsWithoutSizes() conf.Edits {
	paths, sizes := cluster.CutDirSizes(o.logDirs)
	if sizes == nil {
		return nil
	}
	return conf.Edits{{Key: "log.dirs", Value: paths}}
}

// SharedStorage returns the total of which [Input.SharedDisk] is a share, or 0. Added brokers raise it, because each brings a disk.
func (o Offer) SharedStorage() units.Bytes {
	if !o.isShared {
		return 0
	}
	total, _ := units.ParseBytes(o.storage.typed.Value) // it has been divided
	if brokers := countOf(o.brokers); brokers > 0 {
		return units.Bytes(intmath.MulDiv(int64(total), int64(brokers), int64(o.storage.brokers)))
	}
	return total
}

// StorageText returns [Offer.SharedStorage] as the user has typed it, or else in the same unit.
func (o Offer) StorageText() string {
	total := o.SharedStorage()
	if total == 0 {
		return ""
	}
	typed, _ := units.ParseBytes(o.storage.typed.Value) // it has been divided
	if total == typed {
		return core.Printable(o.storage.typed.Value)
	}
	return provider.ShareOfStorage(total, 1, o.units.For(typed, format.Decimal))
}

// StorageOnSale returns the value of the option storage that gives each of some disks at least a size.
func (o Offer) StorageOnSale(each units.Bytes, disks int64, units format.Units) string {
	if !provider.SellsTotalStorage(o.Service.ID) {
		return provider.TotalOfDisks(each, disks, units)
	}
	sale, _ := o.saleOf("storage")
	today := o.storageToday()
	if o.isNew && o.storage.brokers == 0 { // the disks of a plan are no size to add to
		today = 0
	}
	return sale.Text(today, totalFor(sale, today, each, disks, units), units)
}

// storageToday returns the total storage before any change, as it is typed or as the sum of the disks. It is 0 without a size.
func (o Offer) storageToday() int64 {
	if total, err := units.ParseBytes(o.totalToday); err == nil {
		return int64(total)
	}
	return int64(o.disksToday().Capacity())
}

// ShareOnSale raises the size of each disk until their total is on sale, for a service that sells one. It returns "" if the user has specified
// the total itself, or no size.
func (o Offer) ShareOnSale(each units.Bytes) string {
	sale, _ := o.saleOf("storage")
	if sale.Step == 0 || o.storage.brokers > 0 {
		return ""
	}
	today, disks := o.storageToday(), int64(o.ownBrokers())*o.Volumes()
	if today == 0 {
		return ""
	}
	sizeUnits := o.units.For(each, format.Decimal)
	return provider.ShareOfStorage(units.Bytes(totalFor(sale, today, each, disks, sizeUnits)), disks, sizeUnits)
}

// OtherPlanFor returns a sentence if a value of storage or disk is more than the plan of a running cluster can have, or else "".
func (o Offer) OtherPlanFor(size conf.Edit) string {
	sale, _ := o.saleOf("storage")
	total, err := units.ParseBytes(size.Value)
	if sale.Times == 0 || err != nil || o.isNew {
		return ""
	}
	if size.SetsUnnamed(conf.Disk) {
		total = units.Bytes(intmath.Mul(int64(total), int64(o.ownBrokers())*o.Volumes()))
	}
	if !sale.NeedsOtherPlan(o.storageToday(), int64(total)) {
		return ""
	}
	return fmt.Sprintf("%s needs another plan, because it is over %d times today's size.", size, sale.Times)
}

// storageFor returns the smallest total storage on sale that gives each disk a size, and the share of a disk. Both are "" unless the user
// has specified the disks by their total.
func (o Offer) storageFor(disk string) (storage, share string) {
	each, err := units.ParseBytes(disk)
	if err != nil || !o.isShared {
		return "", ""
	}
	disks, sizeUnits := int64(o.ownBrokers())*o.Volumes(), o.units.For(o.SharedStorage(), format.Decimal)
	storage = o.StorageOnSale(each, disks, sizeUnits)
	total, _ := units.ParseBytes(storage) // 0 if it is too large to be a setting
	return storage, provider.ShareOfStorage(total, disks, sizeUnits)
}

// AsOrdered returns the settings of a fix with storage in place of disk, if the user has specified the disks by their total.
func (o Offer) AsOrdered(fix conf.Edits) conf.Edits {
	storage, _ := o.storageFor(valueOf(fix, "disk"))
	if storage == "" {
		return fix
	}
	ordered := slices.Clone(fix)
	ordered[slices.IndexFunc(fix, func(p conf.Edit) bool { return p.SetsUnnamed(conf.Disk) })] = conf.Edit{Key: "storage", Value: storage}
	return ordered
}

// totalFor returns the smallest total on sale whose share, which is rounded down, gives each of some disks a size.
func totalFor(sale provider.Sale, today int64, each units.Bytes, disks int64, sizeUnits format.Units) int64 {
	total := sale.Next(today, intmath.Mul(int64(each), disks))
	if share, err := units.ParseBytes(provider.ShareOfStorage(units.Bytes(total), disks, sizeUnits)); err == nil && share < each {
		return sale.Next(today, intmath.Add(total, total/1000))
	}
	return total
}
