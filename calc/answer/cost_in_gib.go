package answer

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// addCostInGiB adds the other cost of a disk in GB, if the service sells GiB. Its console and its prices call those GB.
func addCostInGiB(d *brief.Draft, g judgedInput) {
	cost, offer := d.Cost(), g.in.Offer().Service
	if cost.Cents == 0 {
		return
	}
	if g.service != "" {
		offer, _ = provider.ServiceOf(g.service) // the question has found it
	}
	size := g.in.Input.TypedSize()
	binary, decimal, inGiB, hasUnit := provider.OtherReading(size.Value)
	if offer == nil || !offer.SellsGiB || !hasUnit || inGiB < decimal || cost.Disks%decimal != 0 { // the last are disks of another size, such as a solved one
		return
	}
	disks := units.Bytes(intmath.Mul(int64(cost.Disks/decimal), int64(inGiB)))
	d.OtherCost = brief.SoldInGiB{Setting: size.Key + "=" + binary, Cost: cost, Disks: disks}
}
