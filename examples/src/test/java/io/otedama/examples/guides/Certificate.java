package io.otedama.examples.guides;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A self-signed certificate for 127.0.0.1.
 *
 * @param directory holds {@code fullchain.pem} and {@code privkey.pem}, as Certbot names them
 */
record Certificate(Path directory) {
    static Certificate create(Host host, String directory) throws IOException {
        Host.require("openssl");
        Files.createDirectories(host.path(directory));
        host.run("cd " + directory + " && openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=pool"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout privkey.pem -out fullchain.pem");
        return new Certificate(host.path(directory));
    }

    Path chain() {
        return directory.resolve("fullchain.pem");
    }

    Path key() {
        return directory.resolve("privkey.pem");
    }

    /** Makes the start script on that host trust this certificate. */
    void trustOn(Host host) {
        host.run("keytool -importcert -noprompt -keystore trust.p12 -storepass changeit -file '" + chain() + "'");
        host.export("JAVA_OPTS", "-Djavax.net.ssl.trustStore=trust.p12 -Djavax.net.ssl.trustStorePassword=changeit");
    }
}
