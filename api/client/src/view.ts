/** A short look at another tab interrupts nothing. */
const BACKGROUND_MS = 5000;

/** Measures how much of a video one attached element can show. */
export class View {
  readonly #element: HTMLMediaElement;
  #document: Document | undefined;
  #observer: IntersectionObserver | undefined;
  #intersects = false;
  #foregroundMs = performance.now();

  constructor(element: HTMLMediaElement) {
    this.#element = element;
    this.#observe();
  }

  /** The height in device pixels of a 16:9 video that covers the element; 0 if nobody can see it. */
  height(nowMs: number): number {
    const element = this.#element;
    const { hidden, defaultView } = element.ownerDocument;
    this.#observe();
    if (!hidden) {
      this.#foregroundMs = nowMs;
    }
    if ((element.getRootNode() as Document | ShadowRoot).pictureInPictureElement === element) {
      return Infinity;
    }
    if (!this.#intersects || nowMs - this.#foregroundMs >= BACKGROUND_MS || element.checkVisibility?.({ visibilityProperty: true }) === false) {
      return 0;
    }
    const { width, height } = element.getBoundingClientRect();
    return width && height && Math.max(height, width * 9 / 16) * (defaultView?.devicePixelRatio ?? 1);
  }

  close(): void {
    this.#observer?.disconnect();
  }

  /** An observer sees only its own window, and Document Picture-in-Picture moves elements into another one. */
  #observe(): void {
    const { ownerDocument } = this.#element;
    if (ownerDocument !== this.#document && ownerDocument.defaultView) {
      this.close();
      this.#document = ownerDocument;
      this.#observer = new ownerDocument.defaultView.IntersectionObserver((entries) => {
        this.#intersects = entries.at(-1)?.isIntersecting ?? false;
      });
      this.#observer.observe(this.#element);
    }
  }
}
