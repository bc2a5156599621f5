import { LINUX_5_10_AMD64 } from './platforms.ts'
import { testGuestNode } from './scenario.ts'

testGuestNode('the images as a node with Linux 5.10 on amd64', LINUX_5_10_AMD64)
