import { isMobile } from './platform.js';
import type { Processor } from './types.js';

const POLL_MS = 250;

/** A track that the application stops fires no event, and its clones run on. */
export function watchEnd(tracks: () => (MediaStreamTrack | undefined)[], onEnded: () => void, signal: AbortSignal): void {
  const timer = setInterval(() => tracks().some((track) => track?.readyState === 'ended') && onEnded(), POLL_MS);
  signal.addEventListener('abort', () => clearInterval(timer));
}

export interface CaptureOwner {
  /** The application's track, if the source is a clone of it. */
  original: MediaStreamTrack | undefined;
  processor: Processor | undefined;
  onChanged(): void;
  onEnded(): void;
  onProcessorFailed(cause: unknown): void;
  reopen(): void;
}

/** One open source and one run of its processor. It owns the source, and calls nothing after `close()`. */
export class Capture {
  readonly source: MediaStreamTrack;
  /** What may be shown and sent. With a processor it is undefined until that has started. */
  output: MediaStreamTrack | undefined;
  /** Resolves when there is an output, or none will come. */
  readonly ready: Promise<void>;
  readonly #owner: CaptureOwner;
  readonly #closed = new AbortController();

  constructor(source: MediaStreamTrack, owner: CaptureOwner) {
    const { original, processor } = owner;
    const { signal } = this.#closed;
    this.source = source;
    this.#owner = owner;
    this.output = processor ? undefined : source;
    source.onended = owner.onEnded;
    source.onmute = source.onunmute = owner.onChanged;
    // On a desktop this would take the device from the tab that uses it now.
    document.addEventListener('visibilitychange', () => !document.hidden && this.isInterrupted && isMobile() && owner.reopen(), { signal });
    if (original || processor) {
      watchEnd(() => [original, this.output], () => this.#onOutputEnded(), signal);
    }
    this.ready = new Promise((resolve) => {
      signal.addEventListener('abort', () => resolve());
      // Deferred, so that no callback runs before the owner has this object.
      processor ? queueMicrotask(() => this.#process(processor).then(resolve)) : resolve();
    });
  }

  /** The system has muted the device. A canvas is also muted while nothing is drawn, which is no fault. */
  get isInterrupted(): boolean {
    return !this.#owner.original && !!this.source.muted;
  }

  setEnabled(enabled: boolean): void {
    this.source.enabled = enabled;
    if (this.output) {
      this.output.enabled = enabled;
    }
  }

  close(): void {
    for (const track of [this.source, this.output]) {
      if (track) {
        track.onended = track.onmute = track.onunmute = null;
        track.stop();
      }
    }
    this.#closed.abort();
  }

  async #process(processor: Processor): Promise<void> {
    const { signal } = this.#closed;
    const run = new AbortController();
    const fail = (cause: unknown) => void (signal.aborted || this.#owner.onProcessorFailed(cause));
    try {
      signal.throwIfAborted();
      const output = await processor(this.source, { signal: run.signal, fail });
      if (output?.kind !== this.source.kind || output.readyState === 'ended') {
        throw new TypeError(`it returned ${output} (expected: a live ${this.source.kind} track)`);
      }
      if (signal.aborted) {
        output.stop();
      } else {
        this.output = output;
        output.onended = () => this.#onOutputEnded();
        this.#owner.onChanged();
      }
    } catch (cause) {
      fail(cause);
    }
    // Not earlier, because libraries cannot be stopped while they start.
    signal.aborted ? run.abort() : signal.addEventListener('abort', () => run.abort());
  }

  #onOutputEnded(): void {
    const { original, onEnded, onProcessorFailed } = this.#owner;
    [original, this.source].some((track) => track?.readyState === 'ended') ? onEnded() : onProcessorFailed('its track has ended');
  }
}
