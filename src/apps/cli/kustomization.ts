/** Recognises the files of kustomize, whose objects are not final until it has built them. */
import { basename, dirname } from 'node:path'

export function isKustomization(file: string): boolean {
  return /^kustomization\.ya?ml$/.test(basename(file))
}

/** Whether it does more than list files of its folder: it has other fields, or resources from elsewhere. */
export function changesObjects(text: string): boolean {
  const content = text.replace(/(^|\s)#.*/g, '$1')
  return /^(?!apiVersion|kind|metadata|resources)\w+:/m.test(content) || /\.\.\/|:\/\/|github\.com/.test(content)
}

export function buildAdvice(file: string): string {
  return `pipe in what kustomize makes of it: kustomize build ${dirname(file)} | metallbctl … -f -`
}
