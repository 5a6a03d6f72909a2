import { ignore } from './errors.js';
import type { RoomModel } from './model.js';
import type { Participant } from './participant.js';
import { isWebKit } from './platform.js';
import type { Track } from './track.js';

type Host = Pick<RoomModel, 'participants' | 'speaker' | 'audioBlocked' | 'set' | 'emit'> & { local: Participant };

/**
 * Plays all remote audio, starts again what the browser has refused or paused, and sets `audioBlocked` while that needs a click.
 * It uses audio elements, because a video element stays silent until its first frame.
 */
export class Playback {
  readonly #room: Host;
  /** For the tracks that the application has not attached itself. */
  readonly #defaults = new WeakMap<Track, HTMLMediaElement>();
  readonly #started = new WeakSet<MediaProvider>();
  /** `sinkId` changes only when the call has succeeded. */
  readonly #requestedSinks = new WeakMap<HTMLMediaElement, string>();
  readonly #closed = new AbortController();
  /** WebKit forgets a click after 5 s, but lets a page that already plays audio start more. An interruption pauses this element too. */
  readonly #silence: HTMLMediaElement | undefined;
  #refused = new WeakSet<HTMLMediaElement>();
  #misrouted = new WeakSet<HTMLMediaElement>();

  /** @param silence undefined if nothing will be received */
  constructor(room: Host, silence: (() => MediaStreamTrack) | undefined) {
    const { signal } = this.#closed;
    this.#room = room;
    if (silence && isWebKit()) {
      this.#silence = Object.assign(document.createElement('audio'), { srcObject: new MediaStream([silence()]) });
      this.#silence.play().catch(ignore);
    }
    document.addEventListener('click', () => this.resume(), { capture: true, signal });
    document.addEventListener('visibilitychange', () => document.hidden || (isWebKit() ? this.startAll() : this.resume()), { signal });
  }

  refresh(): void {
    for (const track of this.#tracks()) {
      const own = this.#defaults.get(track);
      if (track.kind === 'audio' && track.elements.length === 0) {
        this.#defaults.set(track, track.attach());
      } else if (own && track.elements.length > 1) {
        track.detach(own);
      }
      for (const element of track.elements) {
        if (element.srcObject && !this.#started.has(element.srcObject)) {
          this.#started.add(element.srcObject);
          this.#start(track, element);
        }
      }
    }
    this.#report();
  }

  /** For a moment at which the browser may allow more. It leaves alone what only the application has paused. */
  resume(): void {
    if (this.#isBlocked() || this.#silence?.paused) {
      this.startAll();
    }
  }

  startAll(): void {
    this.#refused = new WeakSet();
    this.#misrouted = new WeakSet();
    this.#room.set({ audioBlocked: false });
    this.#silence?.play().catch(ignore);
    this.#tracks().forEach((track) => track.elements.forEach((element) => this.#start(track, element)));
  }

  close(): void {
    this.#closed.abort();
    if (this.#silence) {
      this.#silence.srcObject = null;
    }
  }

  #tracks(): Track[] {
    const { participants, local } = this.#room;
    return [...participants.flatMap(({ tracks }) => tracks), local.camera, local.screen].filter(({ media }) => media && media.readyState !== 'ended');
  }

  #isBlocked(): boolean {
    return this.#tracks().some((track) => track.elements.some((element) => this.#misrouted.has(element)
      || (element.paused && (this.#refused.has(element) || element === this.#defaults.get(track) || this.#silence?.paused))));
  }

  #report(): void {
    const audioBlocked = this.#isBlocked();
    if (!this.#closed.signal.aborted && this.#room.set({ audioBlocked }) && audioBlocked) {
      this.#room.emit('audioBlocked', undefined);
    }
  }

  #start({ kind }: Track, element: HTMLMediaElement): void {
    if (kind === 'audio') {
      this.#route(element);
    }
    // Already now, so that the flag does not flicker. It counts only while the element is paused, which an accepted play() ends at once.
    this.#refused.add(element);
    element.play().then(() => this.#refused.delete(element), ({ name }: Error) => {
      this.#refused[name === 'NotAllowedError' ? 'add' : 'delete'](element);
      this.#report();
    });
  }

  /** If the selected speaker is gone, the default one plays. */
  #route(element: HTMLMediaElement): void {
    const { speaker } = this.#room;
    // WebKit refuses even a call that changes nothing, and may then leave the element silent.
    if ((this.#requestedSinks.get(element) ?? element.sinkId) === speaker) {
      return;
    }
    const lacksClick = navigator.userActivation?.isActive === false;
    this.#requestedSinks.set(element, speaker);
    element.setSinkId?.(speaker).catch(({ name }: Error) => {
      this.#requestedSinks.delete(element);
      if (name === 'NotAllowedError' && lacksClick) {
        this.#misrouted.add(element);
        this.#report();
      }
    });
  }
}
