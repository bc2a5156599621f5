/** `metallbctl diagnose` names mistakes in the configuration and faults of the network. */
import { MISTAKES } from '../faults/cluster/configuration.ts'
import { PATH } from '../faults/cluster/path.ts'
import { testFaults } from './diagnosis.ts'

testFaults([...MISTAKES, ...PATH])
