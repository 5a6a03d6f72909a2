// Times, lengths and sizes as people read them.

import { locale } from './shared/words.js';

export const time = (timestamp) => (timestamp ? new Date(timestamp).toLocaleString(locale) : '');

export function length(seconds) {
  if (!(seconds >= 0)) {
    return '';
  }
  const two = (number) => String(Math.floor(number)).padStart(2, '0');
  const minutes = seconds >= 3600 ? `${Math.floor(seconds / 3600)}:${two((seconds / 60) % 60)}` : Math.floor(seconds / 60);
  return `${minutes}:${two(seconds % 60)}`;
}

export function size(bytes) {
  if (bytes === undefined) {
    return '';
  }
  if (bytes < 1e6) {
    return `${(bytes / 1e3).toFixed(0)} kB`;
  }
  return bytes < 1e9 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e9).toFixed(2)} GB`;
}
