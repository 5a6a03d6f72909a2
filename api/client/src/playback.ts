import { ignore } from './errors.js';
import type { Room } from './room.js';
import type { Track } from './track.js';

/** Plays all remote audio. It uses audio elements, because a video element stays silent until its first frame. */
export class Playback {
  readonly #room: Room;
  /** For the tracks that the application has not attached itself. */
  readonly #defaults = new WeakMap<Track, HTMLMediaElement>();
  readonly #started = new WeakSet<MediaProvider>();
  readonly #onClick = () => this.#room.audioBlocked && this.startAll();

  constructor(room: Room) {
    this.#room = room;
    document.addEventListener('click', this.#onClick, true);
  }

  refresh(): void {
    for (const track of this.#tracks()) {
      const own = this.#defaults.get(track);
      if (track.elements.length === 0) {
        this.#defaults.set(track, track.attach());
      } else if (own && track.elements.length > 1) {
        track.detach(own);
      }
      for (const element of track.elements) {
        if (element.srcObject && !this.#started.has(element.srcObject)) {
          this.#started.add(element.srcObject);
          this.#start(element);
        }
      }
    }
  }

  startAll(): void {
    this.#room.set({ audioBlocked: false });
    this.#tracks().flatMap((track) => track.elements).forEach((element) => this.#start(element));
  }

  close(): void {
    document.removeEventListener('click', this.#onClick, true);
  }

  #tracks(): Track[] {
    return this.#room.participants.flatMap(({ microphone, screenAudio }) => [microphone, screenAudio]).filter((track) => track.media);
  }

  #start(element: HTMLMediaElement): void {
    // If the selected speaker is gone, the default one plays.
    element.setSinkId?.(this.#room.speaker).catch(ignore);
    element.play().catch((error: Error) => {
      if (error.name === 'NotAllowedError' && element.srcObject && this.#room.set({ audioBlocked: true })) {
        this.#room.emit('audioBlocked', undefined);
      }
    });
  }
}
