/** Safari, and every browser on iOS. Its rules for playback cannot be detected before they have refused something. */
export const isWebKit = () => /AppleWebKit/.test(navigator.userAgent) && !/Chrome\//.test(navigator.userAgent);

/** An iPad has the user agent of a Mac. */
export const isMobile = () => /Android/.test(navigator.userAgent) || (isWebKit() && navigator.maxTouchPoints > 0);
