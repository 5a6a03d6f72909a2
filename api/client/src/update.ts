/** Sets fields that are read-only for applications. Returns whether any has changed. */
export function update<T extends object>(target: T, fields: Partial<T>): boolean {
  const changed = Object.entries(fields).some(([name, value]) => target[name as keyof T] !== value);
  Object.assign(target, fields);
  return changed;
}

/** Compares options by content, and functions by identity. */
export function isSame(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));
}
