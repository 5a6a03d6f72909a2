package starling.core.settings;

/**
 * PEM files.
 *
 * @param fullChain a certificate and what lies between it and its root
 * @param privateKey of that certificate
 */
public record CertificateFiles(String fullChain, String privateKey) {}
