package io.otedama.stratum.template;

/** Thrown for a template from which the pool cannot build a valid block. The message names the offending field. */
final class RejectedTemplateException extends Exception {
    private static final long serialVersionUID = 1L;

    RejectedTemplateException(String message) {
        super(message);
    }

    RejectedTemplateException(String message, Throwable cause) {
        super(message, cause);
    }
}
