package io.otedama.s3;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address and credentials of an {@link S3Target}. No message repeats a value, since a secret may have been pasted
 * into the wrong setting.
 *
 * @param url {@code s3://BUCKET} or {@code s3://BUCKET/PREFIX}
 * @param endpoint the server's scheme, host, and optional port and path, or null for Amazon S3. If the host begins with
 *     {@code *.}, the bucket takes the place of the asterisk
 * @param region the region that requests are signed for. Amazon S3 requires it; with an endpoint, the default is {@code
 *     us-east-1}
 */
public record S3Config(
        String url, @Nullable URI endpoint, @Nullable String region, String accessKey, String secretKey) {
    private static final Pattern REGION = Pattern.compile("[\\w-]{1,63}");
    private static final Pattern KEY = Pattern.compile("[!-~]([ -~]*[!-~])?");

    /** @throws ConfigurationException listing every invalid value */
    public S3Config {
        ConfigChecks checks = new ConfigChecks("backup.");
        S3Address.check(url, endpoint, checks);
        checks.require(
                endpoint != null || region != null,
                "region",
                "is missing",
                "Name the bucket's Amazon region, such as eu-central-1, or set backup.endpoint for another provider");
        checks.require(
                region == null || REGION.matcher(region).matches(),
                "region",
                "is not the name of a region",
                "Use the provider's code for it, such as eu-central-1");
        checkKey("accessKey", accessKey, "the access key ID", checks);
        checkKey("secretKey", secretKey, "the secret access key", checks);
        checks.throwIfAny();
    }

    private static void checkKey(String setting, @Nullable String value, String name, ConfigChecks checks) {
        if (value == null || value.isEmpty()) {
            checks.add(setting, "is missing", "Set it to " + name + " that the provider issued");
        } else if (!KEY.matcher(value).matches()) {
            checks.add(
                    setting,
                    "has a line break, a surrounding space or a character that is not ASCII",
                    "Copy " + name + " again");
        }
    }

    String signingRegion() {
        return region == null ? "us-east-1" : region;
    }

    S3Address address() {
        return S3Address.of(url, endpoint, signingRegion());
    }

    @Override
    public String toString() {
        return address().location();
    }
}
