package io.quorate.spi.tls;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives the P-256 key of a CA from a secret. This is a permanent format, because all releases must derive the same key: the private key is
 * {@code HMAC-SHA512(secret, "quorate ca 1") mod (n - 1) + 1}, where the digest is an unsigned big-endian number and {@code n} is the curve's
 * order.
 */
final class DerivedKey {
    private static final byte[] LABEL = "quorate ca 1".getBytes(StandardCharsets.US_ASCII);

    private DerivedKey() {}

    static KeyPair of(byte[] secret) throws GeneralSecurityException {
        AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
        named.init(new ECGenParameterSpec("secp256r1"));
        ECParameterSpec curve = named.getParameterSpec(ECParameterSpec.class);
        Mac mac = Mac.getInstance("HmacSHA512");
        mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
        BigInteger scalar = new BigInteger(1, mac.doFinal(LABEL))
                .mod(curve.getOrder().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(scalar, curve));
        return new KeyPair(publicKey(key, curve), key);
    }

    /** The JDK cannot compute a public key. A key agreement with the generator yields its x, and a signature tells which y belongs to it. */
    private static PublicKey publicKey(PrivateKey key, ECParameterSpec curve) throws GeneralSecurityException {
        KeyFactory keys = KeyFactory.getInstance("EC");
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(key);
        agreement.doPhase(keys.generatePublic(new ECPublicKeySpec(curve.getGenerator(), curve)), true);
        BigInteger x = new BigInteger(1, agreement.generateSecret());
        BigInteger prime = ((ECFieldFp) curve.getCurve().getField()).getP();
        BigInteger y = x.pow(3)
                .add(curve.getCurve().getA().multiply(x))
                .add(curve.getCurve().getB())
                .modPow(prime.add(BigInteger.ONE).shiftRight(2), prime);
        PublicKey one = keys.generatePublic(new ECPublicKeySpec(new ECPoint(x, y), curve));
        return PrivateKeys.isPair(key, one)
                ? one
                : keys.generatePublic(new ECPublicKeySpec(new ECPoint(x, prime.subtract(y)), curve));
    }
}
