import { LINUX_6_12_ARM64 } from './platforms.ts'
import { testGuestNode } from './scenario.ts'

testGuestNode('the images as a node with Linux 6.12 on arm64 with 16K pages', LINUX_6_12_ARM64)
