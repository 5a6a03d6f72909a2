import { inflateRawSync } from 'node:zlib';

/** Returns [group, artifact, version] of each library in the bytes of a jar, including shaded ones. */
export function librariesIn(jar) {
  return [...coordinates(jar)].map(text => ['groupId', 'artifactId', 'version'].map(key => text.match(new RegExp('^' + key + '=(.*?)\\s*$', 'm'))?.[1]));
}

// Jars may hold other libraries. Maven leaves a pom.properties of each; this finds them by the directory at the end of the file (ZIP, 4.3.12).
function* coordinates(jar) {
  const end = jar.lastIndexOf('PK\x05\x06', undefined, 'latin1');
  let at = end < 0 ? jar.length : jar.readUInt32LE(end + 16);
  while (at < end) {
    const [size, nameLength, extraLength, commentLength] = [jar.readUInt32LE(at + 20), ...[28, 30, 32].map(i => jar.readUInt16LE(at + i))];
    const file = jar.readUInt32LE(at + 42);
    if (/^META-INF\/maven\/.*\/pom\.properties$/.test(jar.toString('utf8', at + 46, at + 46 + nameLength))) {
      const begin = file + 30 + jar.readUInt16LE(file + 26) + jar.readUInt16LE(file + 28);
      const content = jar.subarray(begin, begin + size);
      yield (jar.readUInt16LE(at + 10) === 0 ? content : inflateRawSync(content)).toString();
    }
    at += 46 + nameLength + extraLength + commentLength;
  }
}
