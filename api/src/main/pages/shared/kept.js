// What the browser keeps from one visit to the next. It may refuse to, and then everything works as at the first.

/** Values that the browser refused to store. */
const unstored = new Map();

export function kept(name) {
  try {
    return unstored.get(name) ?? localStorage.getItem(`starling_${name}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function keep(name, value) {
  try {
    localStorage.setItem(`starling_${name}`, value);
  } catch {
    unstored.set(name, value);
  }
}
