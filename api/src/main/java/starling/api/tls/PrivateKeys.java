package starling.api.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAKey;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.RSAPrivateKeySpec;
import java.util.Objects;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.jcajce.provider.asymmetric.util.EC5Util;

/** Converts private keys in PKCS #8, PKCS #1 or SEC 1 to keys that the JDK's TLS can use, and matches them to certificates. */
final class PrivateKeys {
    private static final PSSParameterSpec PSS = new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32,
            1);

    private PrivateKeys() {}

    /** Damaged input also causes Bouncy Castle's unchecked exceptions. */
    static PrivateKey decode(byte[] der) throws IOException, GeneralSecurityException {
        PrivateKeyInfo info = pkcs8(der);
        var algorithm = info.getPrivateKeyAlgorithm().getAlgorithm();
        if (algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            // The JDK decodes only named curves, but recognizes a curve by its numbers. LibreSSL writes the numbers.
            var key = (ECPrivateKeyParameters) PrivateKeyFactory.createKey(info);
            return KeyFactory.getInstance("EC")
                    .generatePrivate(new ECPrivateKeySpec(key.getD(), EC5Util.convertToSpec(key.getParameters())));
        }
        PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(info.getEncoded());
        if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
            RSAPrivateKey key = RSAPrivateKey.getInstance(info.parsePrivateKey());
            // Version 1 has more than two primes, which the JDK cannot decode. It can sign without the primes.
            return KeyFactory.getInstance("RSA").generatePrivate(
                    key.getVersion().signum() == 0
                            ? encoded
                            : new RSAPrivateKeySpec(key.getModulus(), key.getPrivateExponent()));
        }
        return KeyFactory.getInstance(algorithm.equals(PKCSObjectIdentifiers.id_RSASSA_PSS) ? "RSASSA-PSS" : "EdDSA")
                .generatePrivate(encoded);
    }

    /** The structure shows the format. Some programs write the wrong PEM label, and OpenSSL reads their keys. */
    private static PrivateKeyInfo pkcs8(byte[] der) throws IOException {
        try (ASN1InputStream in = new ASN1InputStream(der)) {
            ASN1Sequence key = ASN1Sequence.getInstance(in.readObject());
            ASN1Encodable afterVersion = key.getObjectAt(1);
            if (afterVersion instanceof ASN1Integer) {
                return new PrivateKeyInfo(
                        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE), key);
            }
            if (afterVersion instanceof ASN1OctetString) {
                ASN1Encodable curve = ECPrivateKey.getInstance(key).getParametersObject();
                return new PrivateKeyInfo(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve), key);
            }
            return PrivateKeyInfo.getInstance(key);
        }
    }

    /** @throws GeneralSecurityException if the JDK cannot sign with the key, for example on the curve secp256k1 */
    static boolean matches(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        });
        if (key instanceof RSAKey rsa && key.getAlgorithm().equals("RSASSA-PSS")) {
            signature.setParameter(Objects.requireNonNullElse(rsa.getParams(), PSS));
        }
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();
        try {
            signature.initVerify(certified);
            signature.update((byte) 1);
            return signature.verify(signed)
                    && (!(key instanceof RSAKey) || key.getAlgorithm().equals(certified.getAlgorithm()));
        } catch (InvalidKeyException | SignatureException e) {
            return false; // keys of different types
        }
    }
}
