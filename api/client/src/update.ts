/** Sets fields that are read-only for applications. Returns whether any has changed. */
export function update<T extends object>(target: T, fields: Partial<T>): boolean {
  const changed = Object.entries(fields).some(([name, value]) => target[name as keyof T] !== value);
  Object.assign(target, fields);
  return changed;
}
