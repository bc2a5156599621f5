import { ALLOCATION } from './allocation.ts'
import { ANNOUNCEMENT } from './announcement.ts'
import { BGP } from './bgp.ts'
import { DNS } from './dns.ts'
import { ENDPOINTS } from './endpoints.ts'
import type { Fault } from './fault.ts'
import { HEALTHY_SET_UPS } from './healthy.ts'
import { INSTALLATION } from './installation.ts'
import { LAYER2 } from './layer2.ts'
import { NODE } from './node.ts'
import type { LabScene } from './scene.ts'

export const CATALOGUE: readonly Fault<LabScene>[] = [
  ...ALLOCATION,
  ...ANNOUNCEMENT,
  ...LAYER2,
  ...BGP,
  ...NODE,
  ...ENDPOINTS,
  ...DNS,
  ...INSTALLATION,
  ...HEALTHY_SET_UPS,
]
