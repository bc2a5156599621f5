/** The parts of which the schema is made. */
import * as z from 'zod/mini'

export const text = z.string()
export const count = z.number()
export const flag = z.boolean()
export const texts = z.array(text)

/** An object. Fields of newer speakers are kept, so that `-o json` prints them, but they are no part of the type. */
export const fields = z.looseObject as unknown as typeof z.object

/** One of the words of T. A newer speaker may know more words, so every string is accepted. */
export function word<T extends string>(): z.ZodMiniType<T> {
  return text as z.ZodMiniType<string> as z.ZodMiniType<T>
}

/** An object in which stored bundles may have the field `name` only under its `former` name. */
export function renamed<S extends z.ZodMiniType>(name: string, former: string, schema: S) {
  const withName = (value: unknown) =>
    typeof value === 'object' && value !== null && former in value
      ? { [name]: Reflect.get(value, former), ...value }
      : value
  return z.pipe(z.transform(withName), schema)
}

/** The type of what a schema accepts, read-only at every depth. */
export type TypeOf<S extends z.ZodMiniType> = DeepReadonly<z.output<S>>

type DeepReadonly<T> = { readonly [K in keyof T]: DeepReadonly<T[K]> }
