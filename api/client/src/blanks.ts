import { ignore } from './errors.js';

const PAINT_MS = 250;

/** Tracks that stand in for a device that is off or missing, so that turning it on needs no new connection. */
export class Blanks {
  #video: MediaStreamTrack | undefined;
  #audio: MediaStreamTrack | undefined;
  #context: AudioContext | undefined;
  #timer: number | undefined;

  /** It is repainted, because a late joiner would otherwise get the camera's last seconds replayed. */
  video(): MediaStreamTrack {
    if (!this.#video) {
      const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 360 });
      const paint = () => canvas.getContext('2d')?.fillRect(0, 0, canvas.width, canvas.height);
      paint();
      this.#timer = setInterval(paint, PAINT_MS);
      this.#video = canvas.captureStream().getTracks()[0] as MediaStreamTrack;
    }
    return this.#video;
  }

  audio(): MediaStreamTrack {
    this.#context ??= new AudioContext();
    this.#audio ??= this.#context.createMediaStreamDestination().stream.getTracks()[0] as MediaStreamTrack;
    return this.#audio;
  }

  close(): void {
    clearInterval(this.#timer);
    this.#video?.stop();
    this.#audio?.stop();
    this.#context?.close().catch(ignore);
  }
}
