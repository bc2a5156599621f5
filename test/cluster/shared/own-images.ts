/** The chart refuses to replace real images by its placeholders, so such an upgrade names a registry, as users do. */
import { IMAGES } from '../../../src/install/images.ts'
import { REGISTRY } from '../../framework/kubernetes/setup/images.ts'

export const FROM_REGISTRY = `--set=${IMAGES.map(name => `${name}.image.repository=${REGISTRY}/${name}`).join()}`
