import { ignore } from './errors.js';
import { View } from './view.js';

export type Kind = 'audio' | 'video';
export type Source = 'camera' | 'microphone' | 'screen' | 'screenAudio';

const owners = new WeakMap<HTMLMediaElement, Track>();

/** Browsers pause an element that leaves the page, and do not start it when it returns. */
function playIfRemoved({ target }: Event): void {
  const element = target as HTMLMediaElement;
  if (!element.isConnected && element.srcObject && !element.ended) {
    element.play().catch(ignore);
  }
}

/** One source of a participant. It outlives connections and devices, so its elements stay attached when those change. */
export class Track {
  readonly source: Source;
  readonly kind: Kind;
  /** Whether the participant has this source. A track can be attached before that. */
  readonly available: boolean = false;
  /** Unavailable, or turned off by the participant or a moderator. */
  readonly muted: boolean = true;
  /** The server holds this video back, because the downlink is too slow. */
  readonly paused: boolean = false;
  /** This browser lacks the sender's codec. */
  readonly unsupported: boolean = false;
  /** @internal */
  media: MediaStreamTrack | undefined;
  readonly #attached = new Map<HTMLMediaElement, { view: View | undefined; created: boolean }>();
  readonly #streams = new Set<MediaStream>();
  readonly #isRemote: boolean;

  /** @internal */
  constructor(source: Source, isRemote: boolean) {
    this.source = source;
    this.kind = source === 'camera' || source === 'screen' ? 'video' : 'audio';
    this.#isRemote = isRemote;
  }

  get elements(): HTMLMediaElement[] {
    return [...this.#attached.keys()];
  }

  /** Plays the track in the element. Without one it creates an element, which is removed from the page when the track is. */
  attach(element?: HTMLMediaElement): HTMLMediaElement {
    if (element && this.#attached.has(element)) {
      if (element.paused || !element.srcObject) {
        this.#show(element);
      }
      return element;
    }
    const target = element ?? document.createElement(this.kind);
    const previous = owners.get(target);
    if (previous) {
      previous.#forget(target);
    }
    owners.set(target, this);
    this.#attached.set(target, { view: this.#isRemote && this.kind === 'video' ? new View(target) : undefined, created: !element });
    Object.assign(target, { autoplay: true, playsInline: true, muted: this.kind === 'video' || !this.#isRemote });
    if (this.kind === 'video') {
      target.addEventListener('pause', playIfRemoved);
    }
    this.#show(target);
    return target;
  }

  /** Detaches one element, or all. */
  detach(element?: HTMLMediaElement): void {
    for (const [target, { created }] of this.#attached) {
      if (!element || element === target) {
        this.#forget(target);
        target.srcObject = null;
        if (created) {
          target.remove();
        }
      }
    }
  }

  /** Returns a stream for a canvas, a recorder or Web Audio. Video is received in full until `release`. */
  acquire(): MediaStream {
    const stream = new MediaStream(this.media ? [this.media] : []);
    this.#streams.add(stream);
    return stream;
  }

  release(stream: MediaStream): void {
    this.#streams.delete(stream);
  }

  /** @internal */
  setMedia(media: MediaStreamTrack | undefined): void {
    if (media === this.media) {
      return;
    }
    for (const stream of this.#streams) {
      if (media) {
        stream.addTrack(media);
      }
      if (this.media) {
        stream.removeTrack(this.media);
      }
    }
    this.media = media;
    this.elements.forEach((element) => this.#show(element));
  }

  /** @internal */
  removeCreatedElements(): void {
    this.#attached.forEach(({ created }, element) => created && this.detach(element));
  }

  /** @internal */
  neededHeight(nowMs: number): number {
    return this.#streams.size > 0 ? Infinity : Math.max(0, ...[...this.#attached.values()].map(({ view }) => view?.height(nowMs) ?? 0));
  }

  #forget(element: HTMLMediaElement): void {
    this.#attached.get(element)?.view?.close();
    this.#attached.delete(element);
    element.removeEventListener('pause', playIfRemoved);
    owners.delete(element);
  }

  #show(element: HTMLMediaElement): void {
    element.srcObject = this.media ? new MediaStream([this.media]) : null;
    if (this.media && element.muted) {
      element.play().catch(ignore);
    }
  }
}
