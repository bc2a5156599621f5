import { type ConfigSnapshot, parseConfig } from '../../api/index.ts'

const parsed = new WeakMap<ConfigSnapshot, ReturnType<typeof parseConfig>>()

/** Parses each snapshot once. With 1,000 pools that takes 0.1 s, and a status asks for it with every diagnosis. */
export function parsedConfig(snapshot: ConfigSnapshot): ReturnType<typeof parseConfig> {
  if (!parsed.has(snapshot)) parsed.set(snapshot, parseConfig(snapshot))
  return parsed.get(snapshot)!
}
